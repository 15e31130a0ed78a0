package io.ottla.broker.api.web;

import java.util.Locale;
import java.util.Optional;

/** Tells if a page of another site has made a user's browser send a request. */
public final class Sites {
    private Sites() {}

    /**
     * The parts of a request that tell which page has sent it. A header that the request lacks is null.
     *
     * @param site {@code Sec-Fetch-Site}: how the page that sends the request is related to this server
     * @param mode {@code Sec-Fetch-Mode}: {@code navigate} if the user follows a link
     */
    public record Page(String method, String host, String origin, String site, String mode) {
        public boolean isOfOtherSite(KnownHosts hosts) {
            return isCrossSite() || (origin != null && !hasOwnOrigin(hosts));
        }

        /**
         * True if the page may have another origin, although {@link #isOfOtherSite} lets it pass. A page at a further
         * name that calls this server directly looks like one behind a proxy that replaces {@code Host}. Only {@code
         * Sec-Fetch-Site} tells them apart, and browsers send it only to HTTPS and to loopback.
         */
        public boolean mayBeOfOtherOrigin() {
            return site == null
                    && originHost().filter(own -> !own.equalsIgnoreCase(host)).isPresent();
        }

        private boolean isCrossSite() {
            // Links work from anywhere. The other site does not see the answer.
            boolean isFollowedLink = !isChange(method) && "navigate".equals(mode);
            return site != null && !site.equals("same-origin") && !site.equals("none") && !isFollowedLink;
        }

        /** A proxy may replace {@code Host}. Its own name counts only with the right port, since others may share it. */
        private boolean hasOwnOrigin(KnownHosts hosts) {
            return originHost()
                    .filter(own -> own.equalsIgnoreCase(host)
                            || hosts.further().contains(own)
                            || hosts.further().contains(own + (origin.startsWith("https") ? ":443" : ":80")))
                    .isPresent();
        }

        /** Accepts both schemes, because browsers may reach the server through a proxy that speaks TLS. */
        private Optional<String> originHost() {
            String[] parts = String.valueOf(origin).toLowerCase(Locale.ROOT).split("://", 2);
            return parts.length == 2 && parts[0].matches("https?")
                    ? Optional.of(parts[1]).filter(own -> KnownHosts.nameIn(own).isPresent())
                    : Optional.empty();
        }

        /** A sentence to append to a refusal. It is empty if the page cannot be this server's own behind a proxy. */
        public String advice() {
            return originHost()
                    .filter(own -> !isCrossSite())
                    .map(own -> " If this page comes through your proxy, add " + own + " to " + KnownHosts.KEY
                            + " and restart the broker.")
                    .orElse("");
        }
    }

    public static boolean isChange(String method) {
        return !method.equals("GET") && !method.equals("HEAD");
    }
}
