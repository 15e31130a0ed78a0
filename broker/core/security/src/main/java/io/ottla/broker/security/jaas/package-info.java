/**
 * Reads JAAS configurations, in which Kafka's users write the names, passwords and key tabs of logins.
 *
 * <pre>
 *   text ──► JaasTokens ──words and punctuation──► JaasText ──► LoginModule ──► Credentials
 * </pre>
 */
package io.ottla.broker.security.jaas;
