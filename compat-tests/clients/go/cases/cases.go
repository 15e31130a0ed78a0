// Package cases has the parts that the programs of all Go clients share: the command line, the output that the tests
// in io.ottla.compat.scripts read, and checks. A failed check panics, which ends its case.
package cases

import (
	"fmt"
	"reflect"
	"strings"
	"time"
)

const (
	conditionWithin = time.Minute
	caseWithin      = 90 * time.Second
)

// Bootstrap is the address of the broker.
var Bootstrap string

var prefix string

// A Case tries one feature of a client.
type Case struct {
	Feature string
	Run     func()
}

type skipped string

// Missing returns a case for a feature that the client lacks.
func Missing(why string) func() {
	return func() { Skip(why) }
}

// Skip ends a case that cannot be tried.
func Skip(why string) {
	panic(skipped(why))
}

// Check fails the case if there is an error.
func Check(err error) {
	if err != nil {
		panic(err)
	}
}

// Must returns the value of a call, and fails the case if the call has failed.
func Must[T any](value T, err error) T {
	Check(err)
	return value
}

// Expect fails the case if the two values differ.
func Expect[T any](expected, actual T) {
	if !reflect.DeepEqual(expected, actual) {
		panic(fmt.Sprintf("expected %.120s, got %.120s", fmt.Sprint(expected), fmt.Sprint(actual)))
	}
}

// Soon polls until the condition holds, and fails the case if that takes too long.
func Soon(what string, condition func() bool) {
	deadline := time.Now().Add(conditionWithin)
	for !condition() {
		if time.Now().After(deadline) {
			panic(fmt.Sprintf("expected within %v: %s", conditionWithin, what))
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// Name returns a unique name for a topic, group or client.
func Name(what string) string {
	return prefix + "-" + strings.ReplaceAll(what, " ", "-")
}

// Values returns the values of count records.
func Values(count int) []string {
	values := make([]string, count)
	for i := range values {
		values[i] = fmt.Sprintf("value %d with a text that all values share", i)
	}
	return values
}

func runAll(version string, all []Case) {
	fmt.Printf("VERSION\t%s\n", version)
	for _, each := range all {
		switch problem := problemOf(each).(type) {
		case nil:
			fmt.Printf("PASS\t%s\n", each.Feature)
		case skipped:
			fmt.Printf("SKIP\t%s\t%s\n", each.Feature, problem)
		default:
			fmt.Printf("FAIL\t%s\t%.300s\n", each.Feature, strings.Join(strings.Fields(fmt.Sprint(problem)), " "))
		}
	}
	fmt.Println("END")
}

// problemOf runs a case, and returns nil if the case has passed.
func problemOf(tried Case) any {
	ended := make(chan any, 1)
	go func() {
		defer func() { ended <- recover() }()
		tried.Run()
	}()
	select {
	case problem := <-ended:
		return problem
	case <-time.After(caseWithin):
		return fmt.Sprintf("not done within %v", caseWithin)
	}
}
