# Reads names, one a line, and suggests the one that is closest to the environment variable "typed".

function least(a, b) { return a < b ? a : b }

# Counts the letters to change, add, remove or swap to turn one text into the other.
function typos(from, to,    i, j, cost, isChanged) {
  for (i = 0; i <= length(from); i++) cost[i, 0] = i
  for (j = 0; j <= length(to); j++) cost[0, j] = j
  for (i = 1; i <= length(from); i++) {
    for (j = 1; j <= length(to); j++) {
      isChanged = substr(from, i, 1) != substr(to, j, 1)
      cost[i, j] = least(cost[i - 1, j - 1] + isChanged, least(cost[i - 1, j], cost[i, j - 1]) + 1)
      if (i > 1 && j > 1 && substr(from, i - 1, 2) == (substr(to, j, 1) substr(to, j - 1, 1)))
        cost[i, j] = least(cost[i, j], cost[i - 2, j - 2] + 1)
    }
  }
  return cost[length(from), length(to)]
}

BEGIN {
  typed = tolower(ENVIRON["typed"])
  # Two typos would turn a short name into almost any other.
  allowed = length(typed) > 4 ? 2 : 1
  fewest = allowed + 1
}

{
  count = typos(typed, tolower($0))
  # The beginning of a name is a match too, and so is a tool's name without "kafka-".
  if (length(typed) > 3 && (index($0, typed) == 1 || $0 == "kafka-" typed)) count = least(count, allowed)
  if (count < fewest) {
    fewest = count
    meant = $0
  }
}

END { if (meant != "") printf " (did you mean %s?)", meant }
