package io.ottla.compat.generated;

/** Who sends a request, and to which listener. All but {@link #USER} are super users. */
enum Sender {
    /** Broker 2, which has the coordinators and leads most partitions. */
    ADMIN,

    /** The same broker, with a login as {@code User:alice}, who may do only what ACLs allow. */
    USER,

    /** Broker 3, or broker 2 if the layout has one node. */
    OTHER_BROKER,

    /** The controller listener. */
    CONTROLLER
}
