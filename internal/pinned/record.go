package pinned

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/tagged"
)

// Record pins the encoding of a struct by meaning. It sets one field at a time, also unexported and nested ones, and
// lists the field's name with the bytes that result. So a tag that moves changes a line, and a new field adds one.
// A field that leaves no trace in the bytes has no line. decode must read the bytes back without loss.
func Record[T any](t testing.TB, name string, encode func(*T) []byte, decode func([]byte) (*T, error)) {
	t.Helper()
	var record T
	empty := encode(new(T))
	lines := []string{fmt.Sprintf("(none) [%x]", empty)}

	eachField(reflect.ValueOf(&record).Elem(), "", nil, func(path string) {
		b := encode(&record)
		if bytes.Equal(b, empty) {
			return
		}
		lines = append(lines, fmt.Sprintf("%s [%x]", strings.TrimPrefix(path, "."), b))

		if back, err := decode(b); err != nil || !bytes.Equal(encode(back), b) {
			t.Errorf("%s%s is not read back as it was written: %v", name, path, err)
		}
	})
	Formats.Check(t, "field "+name, lines)
}

// Fields is Record for a list of tagged fields.
func Fields[T any](t testing.TB, name string, fields func(*T) tagged.Fields) {
	t.Helper()
	encode := func(record *T) []byte { return fields(record).Append(nil) }
	Record(t, name, encode, func(b []byte) (*T, error) {
		record := new(T)
		return record, fields(record).Decode(b)
	})
}

// eachField calls visit for each plain field below v, while only that field is set. Pointers, and types that it is
// already within, stay zero: in a list they still count as an item.
func eachField(v reflect.Value, path string, within []reflect.Type, visit func(path string)) {
	defer v.SetZero()
	switch {
	case setSample(v), v.Kind() == reflect.Pointer, slices.Contains(within, v.Type()):
		visit(path)

	case v.Kind() == reflect.Struct:
		for f, value := range v.Fields() {
			settable := reflect.NewAt(f.Type, value.Addr().UnsafePointer()).Elem()
			eachField(settable, path+"."+f.Name, append(within, v.Type()), visit)
		}

	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		eachField(v.Index(0), path+"[]", within, visit)

	case v.Kind() == reflect.Map && v.Type().Key().Kind() == reflect.String:
		item := reflect.New(v.Type().Elem()).Elem()
		eachField(item, path+"[k]", within, func(path string) {
			v.Set(reflect.MakeMap(v.Type()))
			v.SetMapIndex(reflect.ValueOf("k").Convert(v.Type().Key()), item)
			visit(path)
		})
	}
}

// Fill sets every exported field below the pointer: strings to Sample, and lists to one item.
func Fill(pointer any) { fill(reflect.ValueOf(pointer).Elem()) }

func fill(v reflect.Value) {
	switch {
	case !v.CanSet() && v.Kind() != reflect.Struct, setSample(v):
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field)
		}
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	}
}

// Sample is the value that strings get.
const Sample = "x"

// setSample gives a plain value its sample, and reports whether it is one. The number 2 is valid for every enumeration.
func setSample(v reflect.Value) bool {
	switch {
	case v.Type() == reflect.TypeFor[time.Duration]():
		v.SetInt(int64(2 * time.Millisecond))
	case v.CanInt(), v.CanUint(), v.CanFloat():
		v.Set(reflect.ValueOf(2).Convert(v.Type()))
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString(Sample)
	default:
		return false
	}
	return true
}
