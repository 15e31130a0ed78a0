/**
 * The console: web pages about this broker and its cluster, and the same facts as JSON under {@code /api}.
 *
 * <pre>
 *  browsers ──► ConsoleEndpoint ──► Guard     refuses unknown host names, and pages of other sites
 *                    │        └─────► Entrance  finds the user by a session, password, token or certificate
 *                    │
 *                   Api           one for each user; one for all without logins
 *                    │
 *                    ├─ now ──► StartPage ──► Checkups ──► the survey of ottla status
 *                    ├─ history ──► HistoryPages ──► Recorder, which all users share
 *                    ├─ pages ──► Watch ──► Census ──┐
 *                    │              └─ Metrics       │
 *                    ├─ changes ──► Actions ─────────┤
 *                    ├─ access ───► AccessPages ─────┤
 *                    ├─ search ───► TopicSearch ─────┤
 *                    └─ messages ─► MessageReader,   ├─► ClusterClient ─► listeners of the brokers
 *                                   MessageSender ───┘
 * </pre>
 *
 * <p><b>Threads.</b> The console reads only the metrics, {@code Findings}, {@code Deliveries} and the schemas directly.
 * For all other facts, it connects to the
 * brokers' listeners like any client. So the limits and quotas of clients apply to the console. Answers are decoded on
 * the console's own threads: one virtual thread for each HTTP request, and a platform thread for each {@code Watch}.
 *
 * <p><b>Access.</b> The console uses one listener for clients, and takes on its TLS and its logins. It asks the brokers
 * as the user who asks the console. So the brokers decide what the user may see, and the console has no rules of its
 * own. Only the traffic and the errors come from this broker's metrics. They are shown to users who may describe the
 * cluster. {@code Findings} and {@code Deliveries} are shown for the topics and groups that the brokers name to the user.
 * The packages {@code schema} and {@code history} ask the authorizer themselves. The polls leave out the requests that
 * this node's authorizer would refuse: see {@link io.ottla.broker.peer.client.KnownRights}. Each user has an {@code Api}, so that no kept answer reaches another user.
 *
 * <p><b>Cost.</b> {@code Watch} takes a snapshot once a second, and all viewers with the same {@code Api} share it.
 * {@code Census} asks the brokers for offsets, sizes and groups. The interval between two censuses is 400 times the
 * duration of a census. For example, it is 4 s if a census takes 10 ms. A census asks all brokers at
 * once. Between two censuses, {@code Watch} asks each
 * second for the end offsets of topics whose pages are open. A page is rendered once for each snapshot. Viewers of the
 * same messages share one answer, too. Ten seconds after the last request, {@code Watch} ends and closes its
 * connections. Only a request for the start page leads to a survey.
 *
 * <p><b>Shares.</b> Each request has a {@code Turn}, which holds its sender's part of the {@code Capacity}.
 * {@code Copies} bounds the snapshots of all users together.
 *
 * <p><b>Live answers.</b> An HTTP request costs the broker more than rendering a page. So an open page does not send a
 * request each second. Under {@code /live}, {@link io.ottla.broker.console.LiveAnswers} keeps an answer open for
 * some seconds, and sends the page again when it has changed.
 *
 * <p><b>Rates</b> of bytes and requests come from the counters in {@link io.ottla.broker.metrics.Metrics}. Rates of
 * records come from offsets. The package {@code history} has sources of its own, and runs while no page is open.
 *
 * <p><b>Messages</b> are read by Fetch, without a group, so no offset is ever committed. Each request is bounded in
 * records and in bytes, long values are cut off, and only a few such requests are answered at a time.
 *
 * <p><b>Changes</b> are a message that is sent, and the actions of {@code action}. {@code ottla.console.writes} says
 * which are allowed. Pages of other sites can make none: {@code Guard} requires a header that they cannot add.
 *
 * <p>Each start loads {@code ConsoleFeature} and {@code ConsoleKeys}. The console itself is loaded only if
 * {@code ottla.console.listener} is set.
 */
package io.ottla.broker.console;
