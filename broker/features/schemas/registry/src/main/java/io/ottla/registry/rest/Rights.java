package io.ottla.registry.rest;

import io.ottla.registry.image.SubjectName;

/** What the user of a request may do. Subjects have the ACLs of topics: see {@link SubjectName#topic}. */
public interface Rights {
    /** The rights without an authorizer. */
    Rights ALL = new Rights() {
        @Override
        public boolean onTopic(Operation operation, String topic) {
            return true;
        }

        @Override
        public boolean mayAlterCluster() {
            return true;
        }
    };

    /** The operations of Kafka's ACLs that read, register, and set or delete. */
    enum Operation {
        DESCRIBE,
        WRITE,
        ALTER_CONFIGS
    }

    boolean onTopic(Operation operation, String topic);

    /** ALTER_CONFIGS on the cluster. */
    boolean mayAlterCluster();
}
