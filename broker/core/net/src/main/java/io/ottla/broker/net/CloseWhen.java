package io.ottla.broker.net;

/** How much a {@link Connection} finishes before it closes. It takes no further request in any case. */
enum CloseWhen {
    /** All requests in flight are answered. The connection reads on, and so notices at once if the client closes the socket. */
    ANSWERED_WHILE_READING,
    /** All requests in flight are answered. The connection reads no more. */
    ANSWERED,
    /** The responses that are written already have been sent. Later responses are dropped. */
    SENT,
    /** Nothing is finished. Responses that were not sent are lost. */
    NOW
}
