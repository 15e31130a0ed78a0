package io.ottla.broker.console;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.api.web.Sites;
import io.ottla.broker.console.request.Refusal;

/**
 * Decides which requests the console answers. Pages of other sites must not use the console through a user's browser.
 *
 * <ul>
 *   <li>{@code Host} must be an address or a known name. This stops sites whose name resolves to the console's address
 *       (DNS rebinding).
 *   <li>{@code Origin}, if there is one, must be the same as {@code Host}, or a name that the settings add for a proxy.
 *   <li>{@code Sec-Fetch-Site} must not say that another site sends the request, unless the user follows a link.
 *   <li>A request that makes changes needs {@link #OWN_HEADER}. Before a browser lets another site send this header, it
 *       asks the console for permission, and gets none.
 * </ul>
 *
 * <p>Immutable.
 */
final class Guard {
    /** Sent by the console's own page and by users' scripts, but never by pages of other sites. */
    static final String OWN_HEADER = "X-Ottla-Console";

    private static final int FORBIDDEN = 403;
    private static final int MISDIRECTED = 421;

    private final KnownHosts hosts;

    /**
     * The parts of a request that decide if it is answered. A header that the request lacks is null.
     *
     * @param host the header {@code Host}
     * @param site {@code Sec-Fetch-Site}: how the page that sends the request is related to the console
     * @param mode {@code Sec-Fetch-Mode}: {@code navigate} if the user follows a link
     * @param ownHeader {@link #OWN_HEADER}
     */
    record Sender(String method, String host, String origin, String site, String mode, String ownHeader) {}

    Guard(KnownHosts hosts) {
        this.hosts = hosts;
    }

    void check(Sender sender) throws Refusal {
        if (!hosts.contain(sender.host())) {
            throw new Refusal(
                    MISDIRECTED,
                    "This console does not know the name that you used for it. " + KnownHosts.adviceFor(sender.host()));
        }
        Sites.Page page = new Sites.Page(sender.method(), sender.host(), sender.origin(), sender.site(), sender.mode());
        if (page.isOfOtherSite(hosts)) {
            throw new Refusal(FORBIDDEN, "Pages of other sites cannot use the console." + page.advice());
        }
        if (Sites.isChange(sender.method()) && sender.ownHeader() == null) {
            throw new Refusal(FORBIDDEN, "a request that changes something needs the header " + OWN_HEADER);
        }
    }
}
