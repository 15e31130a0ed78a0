/**
 * Incremental fetch sessions (KIP-227). A client that fetches many partitions names them once. After that it sends only
 * what has changed, and gets only partitions that have news. Slots and heap are limited, so a session may be
 * refused or evicted at any time. The client then names all its partitions again. A client without a session is served
 * as well.
 *
 * <p>A consumer's fetch reads all partitions of its session. A follower may have very many of them, so its fetches read
 * only those that may have news.
 *
 * <p>A {@link io.ottla.broker.data.fetchsession.FetchSessionCache} belongs to one thread, and gets the time and random
 * numbers from its caller. Several caches share the slots of a broker. Each has its own range of session ids, so that
 * an id shows which cache has the session.
 */
package io.ottla.broker.data.fetchsession;
