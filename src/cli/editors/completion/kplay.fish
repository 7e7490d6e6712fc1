# Completion of kplay for fish: kplay completion fish >~/.config/fish/completions/kplay.fish
function __kplay_complete
    # fish does not provide the text after the cursor.
    command kplay __complete fish (commandline --current-process --cut-at-cursor | string collect) 2>/dev/null </dev/null
end
complete --command kplay --erase
complete --command kplay --no-files --arguments '(__kplay_complete)'
