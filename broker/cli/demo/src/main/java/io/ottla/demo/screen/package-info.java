/** The output of the demo: a view that is redrawn in a terminal, or plain lines elsewhere. */
package io.ottla.demo.screen;
