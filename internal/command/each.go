package command

import (
	"cmp"
	"fmt"
	"slices"

	"pogod/internal/tagged"
)

// With returns the options of one job among many: o, with the name and group of own if it has them, and with the tags
// of both. Those may be more than MaxTags.
func (o *Options) With(own *Options) Options {
	both := *o
	both.Name, both.Group, both.Tags = cmp.Or(own.Name, o.Name), cmp.Or(own.Group, o.Group), slices.Clip(o.Tags)
	for _, tag := range own.Tags {
		if !slices.Contains(both.Tags, tag) {
			both.Tags = append(both.Tags, tag)
		}
	}
	return both
}

// OptionsOfEach returns the options of each job, or nil if they all have just the shared ones. ok is false if c.Each
// does not have one item for each job, or gives a job too many tags.
func (c *Command) OptionsOfEach(shared *Options) (all []Options, ok bool) {
	if len(c.Each) == 0 {
		return nil, true
	}
	all, err := decodeEach(c.Each)
	if err != nil || len(all) != c.Jobs() {
		return nil, false
	}

	for i := range all {
		if all[i] = shared.With(&all[i]); len(all[i].Tags) > MaxTags {
			return nil, false
		}
	}
	return all, true
}

func checkEach(list []byte) error {
	_, err := decodeEach(list)
	return err
}

func decodeEach(list []byte) (all []Options, err error) {
	if len(list) == 0 {
		return nil, nil
	}
	if err := checkItems(list); err != nil {
		return nil, err
	}

	err = tagged.Each(list, func(item []byte) error {
		own, err := DecodeOptions(item)
		if err != nil {
			return err
		}
		if tagsOf(item)&^bits(optionTags, optionName, optionGroup) != 0 {
			return fmt.Errorf("%w: one job among many has more than a name, a group and tags", ErrMalformed)
		}
		all = append(all, *own)
		return nil
	})
	return all, err
}
