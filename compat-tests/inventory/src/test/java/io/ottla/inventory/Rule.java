package io.ottla.inventory;

/**
 * One occurrence of a rule in Kafka's jars.
 *
 * @param name the first two columns of the rule's row, such as {@code AclControlManager 3fa2b1c9}
 * @param place the class, method and line
 * @param text Kafka's error text, which is shown but never stored; empty for the other kinds of rule
 */
record Rule(String name, String place, String text) {
    @Override
    public String toString() {
        return (name + "  " + place + "  " + text.replace('\n', ' ')).strip();
    }
}
