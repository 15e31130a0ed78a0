/** The APIs that describe and change configurations and client quotas. */
package io.ottla.broker.api.config;
