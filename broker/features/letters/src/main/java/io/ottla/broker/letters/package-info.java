/** Lists dead letters, and replays them. */
package io.ottla.broker.letters;
