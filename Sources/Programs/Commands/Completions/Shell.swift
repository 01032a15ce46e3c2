/// A supported shell and its completion script. The script passes the words up to the cursor to
/// `fedsim completions` and offers what that prints.
enum Shell: String, CaseIterable, Sendable {
  case bash, zsh, fish

  var script: String {
    switch self {
    case .bash: Self.bashScript
    case .zsh: Self.zshScript
    case .fish: Self.fishScript
    }
  }

  /// Bash also splits words at `:` and `=`, and replaces only the last part. The script therefore
  /// joins the parts again. Bash inserts completions verbatim, so the script sets `FEDSIM_REPLACED`
  /// to request quoted replacements for that last part. It works with macOS's bash 3.2.
  private static let bashScript = #"""
    # fedsim completions for bash.
    _fedsim() {
      local rest=${COMP_LINE:0:COMP_POINT} part word i
      local -a words=()
      for ((i = 0; i < COMP_CWORD; i++)); do
        part=${COMP_WORDS[i]}
        if [[ $i == 0 || $rest == [[:space:]]* ]]; then
          words+=("$part")
        else
          words[${#words[@]} - 1]+=$part
        fi
        rest=${rest#"${rest%%[![:space:]]*}"}
        rest=${rest#"$part"}
      done
      if [[ $rest == [[:space:]]* || ${#words[@]} == 1 ]]; then
        rest=${rest#"${rest%%[![:space:]]*}"}
        words+=("$rest")
      else
        words[${#words[@]} - 1]+=$rest
      fi
      COMPREPLY=()
      while IFS= read -r word; do
        COMPREPLY+=("$word")
      done < <(FEDSIM_REPLACED=$2 "${words[0]/#\~/$HOME}" completions bash -- "${words[@]:1}" \
        2>/dev/null)
      if [[ ${#COMPREPLY[@]} == 1 && ${COMPREPLY[0]} == *[/.=:] ]]; then
        compopt -o nospace 2>/dev/null
      fi
    }
    complete -F _fedsim fedsim

    """#

  private static let zshScript = #"""
    #compdef fedsim
    # fedsim completions for zsh.
    _fedsim() {
      local word meaning
      local -a whole open whole_shown open_shown
      while IFS=$'\t' read -r word meaning; do
        if [[ $word == *[/.=:] ]]; then
          open+=("$word")
          open_shown+=("$word${meaning:+  -- $meaning}")
        else
          whole+=("$word")
          whole_shown+=("$word${meaning:+  -- $meaning}")
        fi
      done < <(${(Q)~words[1]} completions zsh -- "${(@)words[2,CURRENT-1]}" "$PREFIX" 2>/dev/null)
      (( $#whole )) && compadd -l -d whole_shown -a whole
      (( $#open )) && compadd -l -S '' -d open_shown -a open
      (( $#whole + $#open ))
    }
    if [[ $funcstack[1] == _fedsim ]]; then _fedsim "$@"; else compdef _fedsim fedsim; fi

    """#

  private static let fishScript = #"""
    # fedsim completions for fish.
    function __fedsim_complete
      set -l words (commandline -opc)
      set -l program $words[1]
      set -e words[1]
      set -l last (commandline -ct)
      eval $program completions fish -- (string escape -- $words "$last") 2>/dev/null
    end
    complete -c fedsim -f -k -a '(__fedsim_complete)'

    """#
}
