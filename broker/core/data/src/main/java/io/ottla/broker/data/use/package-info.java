/** Notes when clients have last used each topic. Each broker does so, unlike the counting of traffic. */
package io.ottla.broker.data.use;
