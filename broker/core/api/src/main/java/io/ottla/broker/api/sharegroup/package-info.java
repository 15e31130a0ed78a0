/** The APIs for the members and the offsets of share groups (KIP-932). */
package io.ottla.broker.api.sharegroup;
