<?php
// For the workers that every node of the tests has.
while (frankenphp_handle_request(fn () => null)) {}
