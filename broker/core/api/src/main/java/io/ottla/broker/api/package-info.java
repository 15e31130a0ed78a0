/** The handlers of the APIs, in a package for each family. This package has what several families share. */
package io.ottla.broker.api;
