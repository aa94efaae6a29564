/** The type is one for which no browser changes the file's extension. */
export function download(name: string, text: string): void {
	const address = URL.createObjectURL(new Blob([text], {type: 'application/octet-stream'}));
	const anchor = document.createElement('a');
	anchor.href = address;
	anchor.download = name;
	anchor.click();
	setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
