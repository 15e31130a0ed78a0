/**
 * Incremental fetch sessions (KIP-227). A client that fetches many partitions names them once. After that it sends only
 * what has changed, and gets only partitions that have news. Slots and heap are limited, so a session may be
 * refused or evicted at any time. The client then names all its partitions again. A client without a session is served
 * as well.
 *
 * <p>A fetch reads only the partitions that are <em>due</em>. The others sleep, and cost nothing:
 *
 * <pre>
 *   DUE    ──a read finds the end and sets an alarm, and the client knows the offsets──► ASLEEP
 *   ASLEEP ──its alarm rings, or the client names it──► DUE
 * </pre>
 *
 * <p>No change is lost on the way. The partition's shard reads and sets the alarm in one step, so a later change rings
 * it. The alarm puts the partition into the session's inbox, before any producer hears of the change. The session
 * empties its inbox only just before a read, and never between a read and its result. A partition stays due after
 * anything else: records, an error, a quota, or a fetch that fails.
 *
 * <p>Each record moves the high watermark just after the followers have fetched it. For most followers, that is no
 * reason to answer. So their alarms make the partition due without waking the fetch, and stay set.
 *
 * <p>A {@link io.ottla.broker.data.fetchsession.FetchSessionCache} belongs to one thread, and gets the time and random
 * numbers from its caller. Several caches share the slots of a broker. Each has its own range of session ids, so that
 * an id shows which cache has the session.
 *
 * <p>Each change of a partition's offsets or leader must end in {@code ProgressWaits.changed}, which rings the alarms.
 * A session also reads all its partitions every 10 s, and a follower's session every 2 s.
 */
package io.ottla.broker.data.fetchsession;
