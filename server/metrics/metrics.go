package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"pogod/server/api"
)

// MaxSeries is how many things of a kind have their own series. Pushes can create any number of queues.
const MaxSeries = 1000

// Family is a metric, as docs/reference/metrics.md lists it.
type Family struct {
	Kind, Name, Help string
	Labels           []string

	desc  *prometheus.Desc
	value prometheus.ValueType
}

// Families are all that were declared while the packages were initialized.
var Families []*Family

func declare(kind string, value prometheus.ValueType, name, help string, labels []string) *Family {
	f := &Family{kind, "pogod_" + name, help, labels, prometheus.NewDesc("pogod_"+name, help, labels, nil), value}
	Families = append(Families, f)
	return f
}

// Gauge declares a family by its name after "pogod_".
func Gauge(name, help string, labels ...string) *Family {
	return declare("gauge", prometheus.GaugeValue, name, help, labels)
}

// Counter declares a family by its name between "pogod_" and "_total".
func Counter(name, help string, labels ...string) *Family {
	return declare("counter", prometheus.CounterValue, name+"_total", help, labels)
}

// Histogram declares a family for Times and Buckets.
func Histogram(name, help string, labels ...string) *Family {
	return declare("histogram", prometheus.UntypedValue, name, help, labels)
}

// Sink receives the samples of one scrape.
type Sink chan<- prometheus.Metric

// Put adds a sample.
func (s Sink) Put(f *Family, value float64, labels ...string) {
	s <- prometheus.MustNewConstMetric(f.desc, f.value, value, labels...)
}

// Moment puts a time, truncated to that precision. It skips a nil time.
func (s Sink) Moment(f *Family, at *time.Time, precision time.Duration, labels ...string) {
	if at != nil {
		s.Put(f, float64(at.Truncate(precision).UnixMilli())/1000, labels...)
	}
}

// Times puts a histogram of the status.
func (s Sink) Times(f *Family, t *api.Times, labels ...string) {
	buckets := make(map[float64]uint64, len(t.Buckets))
	for _, b := range t.Buckets {
		buckets[b.Seconds] = b.Count
	}
	s.Buckets(f, t.Count, t.TotalSeconds, buckets, labels...)
}

// Buckets puts a cumulative histogram.
func (s Sink) Buckets(f *Family, count uint64, sum float64, buckets map[float64]uint64, labels ...string) {
	s <- prometheus.MustNewConstHistogram(f.desc, count, sum, buckets, labels...)
}

// Flag is 1 for true.
func Flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
