# Reads the file of profiles. This is its only parser, since 'ottla check' and completion run without a JVM.
# The class ProfileFile describes its form.
#
# Prints the name, the address and the settings file of a profile, each in a line. The environment variable "wanted"
# names the profile. If it is empty, that is the one in use, if any. If it is "*", the output is a list of all names.
# If it is "=", each heading and setting gets a row for ProfileParser: its line, profile, key and value, between tabs.
# At a wrong line, the output says what is wrong, and the exit code is 2.

function refuse(line, problem) {
  print "line " line ": " problem
  isRefused = 1
  exit 2
}

function trimmed(text) {
  sub(/^[ \t]+/, "", text)
  sub(/[ \t]+$/, "", text)
  return text
}

function add_row(key, text) { rows[++rowCount] = number "\t" name "\t" key "\t" text }

function take_heading(text) {
  name = trimmed(substr(text, 2, length(text) - 2))
  if (name !~ NAME) refuse(number, "a name has letters from a to z, digits, '.', '_' and '-'")
  if (name in heading) refuse(number, "the profile " name " is there twice")
  heading[name] = number
  names[++count] = name
  add_row("", "")
}

function take_setting(key, text) {
  if (text ~ /^".*"$/ || text ~ /^'.*'$/) text = substr(text, 2, length(text) - 2)
  if (name == "" ? key != "use" : (key != "bootstrap-server" && key != "command-config")) refuse(number, EXPECTED)
  if (key == "bootstrap-server") {
    gsub(/[ \t]/, "", text)
    if (text !~ /^[^-].*:[0-9]+$/) refuse(number, "an address has the form HOST:PORT")
  }
  if (key == "use" && text != "" && text !~ NAME) refuse(number, "a name has letters from a to z, digits, '.', '_' and '-'")
  value[name, key] = text
  add_row(key, text)
}

function take(text) {
  number++
  sub(/(^|[ \t])#.*/, "", text)
  text = trimmed(text)
  if (text ~ CONTROL_CODE) refuse(number, EXPECTED)
  if (text ~ /^\[.*\]$/) take_heading(text)
  else if (match(text, /[=:]/)) take_setting(tolower(trimmed(substr(text, 1, RSTART - 1))), trimmed(substr(text, RSTART + 1)))
  else if (text != "") refuse(number, EXPECTED)
}

BEGIN {
  NAME = "^[A-Za-z0-9][A-Za-z0-9._-]*$"
  CONTROL_CODE = "[\001-\010\013-\037\177]"
  BYTE_ORDER_MARK = "^(\357\273\277|\377\376|\376\377)"
  NO_BREAK_SPACE = "\302\240"
  EXPECTED = "expected use = NAME at the top, or [NAME] with bootstrap-server = HOST:PORT and command-config = FILE"
}

{
  if (NR == 1) sub(BYTE_ORDER_MARK, "")
  gsub(NO_BREAK_SPACE, " ")
  sub(/\r$/, "")
  # A carriage return alone ends a line, too.
  parts = split($0 " ", lines, "\r")
  for (part = 1; part <= parts; part++) take(lines[part])
}

END {
  if (isRefused) exit 2
  wanted = ENVIRON["wanted"] == "" ? value["", "use"] : ENVIRON["wanted"]
  for (i = 1; i <= count; i++) {
    if (!((names[i], "bootstrap-server") in value))
      refuse(heading[names[i]], "the profile " names[i] " has no bootstrap-server")
  }
  if (wanted == "*") for (i = 1; i <= count; i++) print names[i]
  else if (wanted == "=") for (i = 1; i <= rowCount; i++) print rows[i]
  else if (wanted != "") print wanted "\n" value[wanted, "bootstrap-server"] "\n" value[wanted, "command-config"]
}
