package generate

// schemaNames has the documents whose public name is not that of their Go type.
var schemaNames = map[string]string{
	"api.JobWithTrail":        "Job",
	"command.OriginStatus":    "Origin",
	"compare.Member":          "ComparedMember",
	"history.Row":             "HistoryRow",
	"history.Table":           "HistoryTable",
	"kv.Acquired":             "LockAcquired",
	"kv.Changed":              "ValueChanged",
	"kv.Cleared":              "ValuesCleared",
	"kv.Counted":              "ValueCounted",
	"kv.Fenced":               "LockChanged",
	"kv.Got":                  "Value",
	"kv.Held":                 "LockHeld",
	"kv.LockStatus":           "Lock",
	"outbox.Forget":           "OutboxForget",
	"outbox.Forgotten":        "OutboxForgotten",
	"outbox.Look":             "OutboxLook",
	"outbox.Looked":           "OutboxLooked",
	"outbox.Pushes":           "PushEach",
	"outbox.Receipts":         "OutboxReceipts",
	"outbox.ReceiptsQuery":    "OutboxReceiptsQuery",
	"outbox.Result":           "PushResult",
	"outbox.Results":          "PushResults",
	"outbox.Rows":             "OutboxPush",
	"outbox.Sweep":            "OutboxSweep",
	"outbox.Swept":            "OutboxSwept",
	"outbox.push":             "OnePush",
	"queuejson.AttemptStatus": "Attempt",
	"queuejson.ChildStatus":   "Child",
	"queuejson.FamilyStatus":  "Family",
	"queuejson.GroupStatus":   "Group",
	"queuejson.LimitsStatus":  "Limits",
	"queuejson.ParentStatus":  "Parent",
	"queuejson.Status":        "Queue",
	"queuejson.StepStatus":    "Step",
	"traffic.Error":           "PageError",
}

// problemNames has the name in base.yaml of each status of an error.
var problemNames = map[int]string{
	400: "BadRequest", 401: "Unauthorized", 403: "Forbidden", 404: "NotFound", 409: "Conflict", 413: "TooLarge",
	422: "Unprocessable", 503: "Unavailable", 504: "OutcomeUnknown", 507: "Full",
}
