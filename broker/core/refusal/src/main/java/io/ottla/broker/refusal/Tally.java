package io.ottla.broker.refusal;

/**
 * The refusals of one client, for one cause and resource.
 *
 * @param latest the last of these refusals
 * @param ageMs the time since the last of these refusals
 */
public record Tally(Client client, Refusal latest, long count, long ageMs) {
    /** This tally without the broker's own words, which may quote a record or a login. */
    public Tally withoutDetail() {
        return new Tally(client, new Refusal(latest.cause(), latest.resource(), ""), count, ageMs);
    }

    public Tally withoutResource() {
        return new Tally(client, new Refusal(latest.cause(), latest.detail()), count, ageMs);
    }

    /** Only the cause, the count and the time, for a viewer who may not see the client. */
    public Tally anonymous() {
        return new Tally(Client.UNKNOWN, new Refusal(latest.cause(), ""), count, ageMs);
    }
}
