/**
 * Keeps the bucket ready for {@code ottla remote restore}. One broker saves the topics with their settings, and each broker the
 * offsets of the groups that it coordinates. A new cluster on an old bucket keeps all that it has yet to restore.
 */
package io.ottla.broker.tier.restore;
