package admin

// Notices is a part of Service.
type Notices interface{}

func (s *Server) noticeRoutes() []route { return nil }
