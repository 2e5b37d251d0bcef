package api

// ListForecasts says when backlogs will clear.
var ListForecasts = get[ForecastList](v1+"/forecasts", Readers, Route{
	ID: "listForecasts", Tag: "queues", Summary: "Say when each queue will have no ready job left",
	Description: "A forecast continues the net rate of up to five minutes. It does not foresee delayed jobs. The " +
		"answer may be two seconds old.",
	Query:   []Parameter{text("queue", "Only this queue.")},
	Relayed: true, Problems: []int{400, 404},
})

// ForecastList is the answer of ListForecasts.
type ForecastList struct {
	Forecasts []Forecast `json:"forecasts"` // of the 200 queues with the most ready jobs, in that order
	Total     int        `json:"total"`     // queues that have ready jobs
}

// Forecast says what becomes of the ready jobs of a queue.
type Forecast struct {
	Queue     string   `json:"queue"`
	Pending   uint64   `json:"pending"` // ready jobs
	Outlook   string   `json:"outlook" schema:"enum: [clears, grows, steady, paused, held, parked, unserved, unknown]"`
	PerMinute *float64 `json:"per_minute"` // their net change; null unless it clears or grows
	ClearsIn  *float64 `json:"clears_in"`  // seconds; null unless it clears
}

// The outlooks of a Forecast.
const (
	OutlookClears   = "clears"
	OutlookGrows    = "grows"
	OutlookSteady   = "steady"
	OutlookPaused   = "paused"
	OutlookHeld     = "held"
	OutlookParked   = "parked"
	OutlookUnserved = "unserved"
	OutlookUnknown  = "unknown"
)
