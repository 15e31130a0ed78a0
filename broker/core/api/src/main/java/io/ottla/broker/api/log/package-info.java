/** The APIs that look into a broker's logs, delete their records, or move them between data folders. */
package io.ottla.broker.api.log;
