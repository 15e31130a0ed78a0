package io.ottla.tools;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceAlreadyExistsException;
import javax.management.InstanceNotFoundException;
import javax.management.IntrospectionException;
import javax.management.InvalidAttributeValueException;
import javax.management.JMException;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanRegistrationException;
import javax.management.MBeanServer;
import javax.management.NotCompliantMBeanException;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.QueryExp;
import javax.management.ReflectionException;
import javax.management.loading.ClassLoaderRepository;

/**
 * A registry of management beans that postpones the slow start of the JVM's own registry. It keeps the beans itself
 * until a method other than {@link #registerMBean}, {@link #unregisterMBean} and {@link #isRegistered} is called. Most
 * tools end before that.
 */
final class LateBeanServer implements MBeanServer {
    private final Supplier<MBeanServer> maker;
    /** The beans in the order of their registration, while there is no {@link #server}. */
    private final Map<ObjectName, Object> waiting = new LinkedHashMap<>();

    private MBeanServer server;

    LateBeanServer(Supplier<MBeanServer> maker) {
        this.maker = maker;
    }

    /** Returns the JVM's own registry. The first call makes it, and registers the waiting beans there. */
    private synchronized MBeanServer server() {
        if (server == null) {
            server = maker.get();
            waiting.forEach(this::hand);
            waiting.clear();
        }
        return server;
    }

    private void hand(ObjectName name, Object bean) {
        try {
            server.registerMBean(bean, name);
        } catch (JMException e) {
            // The registration fails if another thread is changing the bean. This does no harm, because Kafka's clients
            // register a bean again after each change.
        }
    }

    @Override
    public synchronized ObjectInstance registerMBean(Object bean, ObjectName name)
            throws InstanceAlreadyExistsException, MBeanRegistrationException, NotCompliantMBeanException {
        if (server != null || name == null || bean == null) {
            return server().registerMBean(bean, name);
        }
        if (waiting.putIfAbsent(name, bean) != null) {
            throw new InstanceAlreadyExistsException(name.toString());
        }
        return new ObjectInstance(name, bean.getClass().getName());
    }

    @Override
    public synchronized void unregisterMBean(ObjectName name)
            throws InstanceNotFoundException, MBeanRegistrationException {
        if (server != null || waiting.remove(name) == null) {
            server().unregisterMBean(name);
        }
    }

    @Override
    public synchronized boolean isRegistered(ObjectName name) {
        return server != null ? server.isRegistered(name) : waiting.containsKey(name);
    }

    @Override
    public ObjectInstance createMBean(String type, ObjectName name)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanRegistrationException, MBeanException,
                    NotCompliantMBeanException {
        return server().createMBean(type, name);
    }

    @Override
    public ObjectInstance createMBean(String type, ObjectName name, ObjectName loader)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanRegistrationException, MBeanException,
                    NotCompliantMBeanException, InstanceNotFoundException {
        return server().createMBean(type, name, loader);
    }

    @Override
    public ObjectInstance createMBean(String type, ObjectName name, Object[] arguments, String[] signature)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanRegistrationException, MBeanException,
                    NotCompliantMBeanException {
        return server().createMBean(type, name, arguments, signature);
    }

    @Override
    public ObjectInstance createMBean(
            String type, ObjectName name, ObjectName loader, Object[] arguments, String[] signature)
            throws ReflectionException, InstanceAlreadyExistsException, MBeanRegistrationException, MBeanException,
                    NotCompliantMBeanException, InstanceNotFoundException {
        return server().createMBean(type, name, loader, arguments, signature);
    }

    @Override
    public ObjectInstance getObjectInstance(ObjectName name) throws InstanceNotFoundException {
        return server().getObjectInstance(name);
    }

    @Override
    public Set<ObjectInstance> queryMBeans(ObjectName name, QueryExp query) {
        return server().queryMBeans(name, query);
    }

    @Override
    public Set<ObjectName> queryNames(ObjectName name, QueryExp query) {
        return server().queryNames(name, query);
    }

    @Override
    public Integer getMBeanCount() {
        return server().getMBeanCount();
    }

    @Override
    public Object getAttribute(ObjectName name, String attribute)
            throws MBeanException, AttributeNotFoundException, InstanceNotFoundException, ReflectionException {
        return server().getAttribute(name, attribute);
    }

    @Override
    public AttributeList getAttributes(ObjectName name, String[] attributes)
            throws InstanceNotFoundException, ReflectionException {
        return server().getAttributes(name, attributes);
    }

    @Override
    public void setAttribute(ObjectName name, Attribute attribute)
            throws InstanceNotFoundException, AttributeNotFoundException, InvalidAttributeValueException,
                    MBeanException, ReflectionException {
        server().setAttribute(name, attribute);
    }

    @Override
    public AttributeList setAttributes(ObjectName name, AttributeList attributes)
            throws InstanceNotFoundException, ReflectionException {
        return server().setAttributes(name, attributes);
    }

    @Override
    public Object invoke(ObjectName name, String operation, Object[] arguments, String[] signature)
            throws InstanceNotFoundException, MBeanException, ReflectionException {
        return server().invoke(name, operation, arguments, signature);
    }

    @Override
    public String getDefaultDomain() {
        return server().getDefaultDomain();
    }

    @Override
    public String[] getDomains() {
        return server().getDomains();
    }

    @Override
    public void addNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException {
        server().addNotificationListener(name, listener, filter, handback);
    }

    @Override
    public void addNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException {
        server().addNotificationListener(name, listener, filter, handback);
    }

    @Override
    public void removeNotificationListener(ObjectName name, ObjectName listener)
            throws InstanceNotFoundException, ListenerNotFoundException {
        server().removeNotificationListener(name, listener);
    }

    @Override
    public void removeNotificationListener(
            ObjectName name, ObjectName listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException, ListenerNotFoundException {
        server().removeNotificationListener(name, listener, filter, handback);
    }

    @Override
    public void removeNotificationListener(ObjectName name, NotificationListener listener)
            throws InstanceNotFoundException, ListenerNotFoundException {
        server().removeNotificationListener(name, listener);
    }

    @Override
    public void removeNotificationListener(
            ObjectName name, NotificationListener listener, NotificationFilter filter, Object handback)
            throws InstanceNotFoundException, ListenerNotFoundException {
        server().removeNotificationListener(name, listener, filter, handback);
    }

    @Override
    public MBeanInfo getMBeanInfo(ObjectName name)
            throws InstanceNotFoundException, IntrospectionException, ReflectionException {
        return server().getMBeanInfo(name);
    }

    @Override
    public boolean isInstanceOf(ObjectName name, String type) throws InstanceNotFoundException {
        return server().isInstanceOf(name, type);
    }

    @Override
    public Object instantiate(String type) throws ReflectionException, MBeanException {
        return server().instantiate(type);
    }

    @Override
    public Object instantiate(String type, ObjectName loader)
            throws ReflectionException, MBeanException, InstanceNotFoundException {
        return server().instantiate(type, loader);
    }

    @Override
    public Object instantiate(String type, Object[] arguments, String[] signature)
            throws ReflectionException, MBeanException {
        return server().instantiate(type, arguments, signature);
    }

    @Override
    public Object instantiate(String type, ObjectName loader, Object[] arguments, String[] signature)
            throws ReflectionException, MBeanException, InstanceNotFoundException {
        return server().instantiate(type, loader, arguments, signature);
    }

    @Override
    public ClassLoader getClassLoaderFor(ObjectName name) throws InstanceNotFoundException {
        return server().getClassLoaderFor(name);
    }

    @Override
    public ClassLoader getClassLoader(ObjectName loader) throws InstanceNotFoundException {
        return server().getClassLoader(loader);
    }

    @Override
    public ClassLoaderRepository getClassLoaderRepository() {
        return server().getClassLoaderRepository();
    }
}
