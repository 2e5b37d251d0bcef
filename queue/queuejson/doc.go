// Package queuejson has the JSON in which PHP and the admin endpoint show queues, groups and jobs.
package queuejson
