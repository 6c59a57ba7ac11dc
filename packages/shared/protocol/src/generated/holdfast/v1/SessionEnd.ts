// Original file: proto/holdfast/v1/session.proto


/**
 * The last message of a client, which will not use its session again. The node closes the stream after it has sent
 * all outstanding responses, and ends the session a few seconds later. If the node fails or the cluster rejects writes,
 * the session ends after it has been idle. A client sends this message only if it sent its session-open once, because
 * a late duplicate on another connection might open the session again.
 */
export interface SessionEnd {
}

/**
 * The last message of a client, which will not use its session again. The node closes the stream after it has sent
 * all outstanding responses, and ends the session a few seconds later. If the node fails or the cluster rejects writes,
 * the session ends after it has been idle. A client sends this message only if it sent its session-open once, because
 * a late duplicate on another connection might open the session again.
 */
export interface SessionEnd__Output {
}
