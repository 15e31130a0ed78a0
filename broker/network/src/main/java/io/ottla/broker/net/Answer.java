package io.ottla.broker.net;

/** The next step of a connection after a request was handled. */
public sealed interface Answer permits Answer.Send, Answer.Nothing, Answer.Close, EncodedResponse {
    /** Sends a response. Then the broker reads nothing from the connection for {@code throttleTimeMs}. */
    record Send(ResponseBody body, int throttleTimeMs) implements Answer {}

    /** Sends nothing, for requests without a response. The broker reads nothing for {@code throttleTimeMs}. */
    record Nothing(int throttleTimeMs) implements Answer {}

    /** Closes the connection, and logs {@code why}. */
    record Close(String why) implements Answer {}
}
