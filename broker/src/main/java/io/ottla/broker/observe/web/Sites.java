package io.ottla.broker.observe.web;

/** Tells if a page of another site has made a user's browser send a request. */
public final class Sites {
    private Sites() {}

    /**
     * A header that the request lacks is null.
     *
     * @param site {@code Sec-Fetch-Site}: how the page that sends the request is related to this server
     * @param mode {@code Sec-Fetch-Mode}: {@code navigate} if the user follows a link
     */
    public static boolean isOther(String method, String host, String origin, String site, String mode) {
        // Links work from anywhere. The other site does not see the answer.
        boolean isFollowedLink = !isChange(method) && "navigate".equals(mode);
        return (origin != null && !isSameOrigin(origin, host))
                || (site != null && !site.equals("same-origin") && !site.equals("none") && !isFollowedLink);
    }

    /** Accepts both schemes, because browsers may reach the server through a proxy that speaks TLS. */
    private static boolean isSameOrigin(String origin, String host) {
        return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    }

    public static boolean isChange(String method) {
        return !method.equals("GET") && !method.equals("HEAD");
    }
}
