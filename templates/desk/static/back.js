// This page answers a form. Going back to it, or reloading it, is to show the result and not to send the form again.
history.replaceState(null, "", location.href);
