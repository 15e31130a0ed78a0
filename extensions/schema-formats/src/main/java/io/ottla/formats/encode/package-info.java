/** What the encoders share: a user's JSON, whose refusals name the field, and the last check of a payload. */
package io.ottla.formats.encode;
