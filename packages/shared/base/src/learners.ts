/**
 * The maximum number of learners: three standbys, and one new voter. The leader sends the whole log
 * to each.
 */
export const LEARNERS_MAX = 4;
