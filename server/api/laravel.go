package api

// The operations behind Laravel's commands for failed jobs. They do what RoleApp can do with a list of each queue.
var (
	ListLaravelFailed = get[LaravelFailedPage](v1+"/laravel/failed", Readers|App, Route{
		ID: "listLaravelFailed", Tag: "queues", Summary: "Get a page of the ids of Laravel's failed jobs",
		Description: "A job is Laravel's if its payload is a JSON object with the member job, or a failure notice.",
		Query:       []Parameter{ofLaravelQueue, pageCursor},
		AppQuery:    []string{"queue", "cursor"}, Timeout: ChangeTimeout, Problems: []int{400},
	})
	CountLaravelFailed = get[LaravelCount](v1+"/laravel/failed/count", Readers|App, Route{
		ID: "countLaravelFailed", Tag: "queues", Summary: "Count Laravel's failed jobs",
		Query:    []Parameter{ofLaravelQueue},
		AppQuery: []string{"queue"}, Timeout: ChangeTimeout, Problems: []int{400},
	})
	FindLaravelFailed = get[LaravelFound](v1+"/laravel/failed/find", Readers|App, Route{
		ID: "findLaravelFailed", Tag: "queues", Summary: "Find a failed job of Laravel by its id or its UUID",
		Query: []Parameter{
			filter("id", "The job's id, or the UUID in its payload. Of several jobs, it finds the last that has failed.").
				required("1767225600000-1"),
			ofLaravelQueue,
			filter("also", "More jobs, each as QUEUE/ID, with spaces between them. They are left out once the answer "+
				"has 256 KiB."),
		},
		AppQuery: []string{"id", "queue", "also"}, Timeout: ChangeTimeout, Problems: []int{400, 504},
		GivesAttached: true,
	})
	DeleteLaravelFailed = del[LaravelDeleted](v1+"/laravel/failed", Operators|App, Route{
		ID: "deleteLaravelFailed", Tag: "queues", Summary: "Delete Laravel's failed jobs",
		Query: []Parameter{
			ofLaravelQueue,
			number("before_ms", "Only those that have failed before this unix time, in milliseconds. A child then "+
				"stays while its parent may need it."),
		},
		AppQuery: []string{"queue", "before_ms"}, Timeout: BulkTimeout, Problems: []int{400, 504},
	})
)

var ofLaravelQueue = filter("queue", "Only this queue. One that is unknown has no jobs.")

// LaravelFailedPage has about 10,000 jobs: queue by queue, and in each the oldest first.
type LaravelFailedPage struct {
	Jobs       []LaravelFailedJob `json:"jobs"`
	NextCursor *string            `json:"next_cursor"` // of the next page; null: there is none
}

// LaravelFailedJob is a job of a LaravelFailedPage.
type LaravelFailedJob struct {
	ID      string `json:"id"`
	Queue   string `json:"queue"`
	Order   uint64 `json:"order"`             // a job that has failed later has a higher one, in whichever queue
	Handled bool   `json:"handled,omitempty"` // a child whose parent has gone on without it, or is gone
}

// LaravelCount is the answer of CountLaravelFailed.
type LaravelCount struct {
	Count uint64 `json:"count"`
}

// LaravelFound is the answer of FindLaravelFailed.
type LaravelFound struct {
	Jobs []ListedJob `json:"jobs"` // those that were found, in the order of the question
}

// LaravelDeleted is the answer of DeleteLaravelFailed.
type LaravelDeleted struct {
	Count uint64 `json:"count"` // of this request alone
	More  bool   `json:"more"`  // it has stopped after about ten seconds: send it again
}
