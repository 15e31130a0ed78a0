/**
 * The leader epochs of a partition's log: at which offset the records of each leader begin. This package uses no files;
 * {@code io.ottla.storage.log.state.LogEpochs} keeps {@code leader-epoch-checkpoint} up to date.
 */
package io.ottla.storage.epoch;
