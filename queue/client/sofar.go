package client

// OutputSoFar returns the last MaxOutput bytes that the attempt with that lease has printed. It is "" after its end.
func (as *Attempts) OutputSoFar(lease uint64) string {
	as.mu.Lock()
	defer as.mu.Unlock()
	if a := as.running[lease]; a != nil {
		return a.printed.text()
	}
	return ""
}
