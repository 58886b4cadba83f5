// A button beside each text that is meant to be pasted.
for (const pre of $$("pre.paste")) {
  const button = make("button", { type: "button", className: "copy", textContent: "Copy" });
  button.addEventListener("click", async () => {
    await copyText(pre.textContent);
    button.textContent = "Copied";
  });
  pre.before(button);
}
