#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): a new database syncs the file CURRENT, but not the manifest that it names.
#
# A power cut during the first open can therefore leave CURRENT pointing at an empty MANIFEST-000001. LevelDB does not
# recreate such a database, although it never held data.
#
# Seen on Node 26.15 on Linux (each .dbtmp file is renamed to CURRENT):
#   synced: 000001.dbtmp MANIFEST-000002 000002.dbtmp
#
# Needs strace.
source "$(dirname "$0")/setup.bash"
install_packages classic-level
strace -f -y -o trace -e trace=fsync,fdatasync node -e 'new (require("classic-level").ClassicLevel)("db").open()'
synced=$(grep -oE '[0-9]+\.dbtmp|MANIFEST-[0-9]+' trace | xargs)
echo "synced: $synced"
[ "$synced" = "000001.dbtmp MANIFEST-000002 000002.dbtmp" ]
