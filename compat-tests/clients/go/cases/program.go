package cases

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// A Record is what the clients exchange. Only a record that was read has an offset.
type Record struct {
	Offset     int64
	Key, Value string
}

// ValuesOf returns the values of the records.
func ValuesOf(records []Record) []string {
	var values []string
	for _, record := range records {
		values = append(values, record.Value)
	}
	return values
}

// A Program tries one client.
type Program struct {
	Version string
	Cases   []Case
	// WriteBatch sends the records as one batch. The topic has one partition.
	WriteBatch func(topic, codec string, records []Record)
	// Read returns the first count records of a topic with one partition.
	Read func(topic string, count int) []Record
	// Follow passes the offset of each record of partition 0 to got, without end.
	Follow func(topic string, got func(offset int64))
}

// Main runs the cases, or one of the commands that ProgramPeer.java and ProgramReader.java describe:
//
//	BOOTSTRAP PREFIX SECURE_JSON
//	version
//	write BOOTSTRAP TOPIC CODEC
//	read BOOTSTRAP TOPIC COUNT
//	follow BOOTSTRAP TOPIC
func (program Program) Main() {
	arguments := os.Args[1:]
	switch arguments[0] {
	case "version":
		fmt.Println(program.Version)
	case "write":
		Bootstrap = arguments[1]
		program.WriteBatch(arguments[2], arguments[3], recordsOfInput())
	case "read":
		Bootstrap = arguments[1]
		for _, record := range program.Read(arguments[2], Must(strconv.Atoi(arguments[3]))) {
			fmt.Printf("%d\t%s\t%s\n", record.Offset, record.Key, record.Value)
		}
	case "follow":
		Bootstrap = arguments[1]
		program.Follow(arguments[2], func(offset int64) { fmt.Println(offset) })
	default:
		Bootstrap, prefix = arguments[0], arguments[1]
		Check(json.Unmarshal([]byte(arguments[2]), &secure))
		runAll(program.Version, program.Cases)
	}
}

func recordsOfInput() []Record {
	var records []Record
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		key, value, _ := strings.Cut(lines.Text(), "\t")
		records = append(records, Record{Key: key, Value: value})
	}
	Check(lines.Err())
	return records
}
