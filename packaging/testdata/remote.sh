# shellcheck shell=bash
# A remote worker of the node that the variables url and token name. Sourced, not run.

# post PATH JSON prints the answer of the node's API.
post() {
	curl --silent --show-error --fail --noproxy '*' --oauth2-bearer "${token:?}" --json "$2" "${url:?}/api/v1/$1"
}

# run_job PAYLOAD takes the next job, which must have that payload, and acks it.
run_job() {
	local offer delivery
	offer=$(post offers '{"worker":"w","queues":["default"],"wait":20}' | jq -er .offer.id)
	delivery=$(post "queues/default/offers/$offer/accept" '{"worker":"w"}' |
		jq -er --arg payload "$1" 'select(.payload == $payload).id')
	post "queues/default/deliveries/$delivery/ack" '{}'
}
